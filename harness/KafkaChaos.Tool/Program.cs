using KafkaChaos.Clusters;
using KafkaChaos.Tool;

return args is [LinkedToolContainer.Argument, .. var linked] && ToolImage.IsThis
    ? await LinkedProgram.InvokeAsync(linked)
    : await Guarded.InvokeAsync(new CommandTree(), args);
