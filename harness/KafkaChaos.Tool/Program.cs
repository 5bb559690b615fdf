using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Tool;

// The guard of a user's command must get its arguments as they are, so no parser sees them.
if (args is [CommandGuard.Argument, var pipe, var lastOrder, _, ..])
{
    return await CommandGuard.RunAsync(pipe, Enum.Parse<GuardOrder>(lastOrder), args[3..]);
}

if (args is [FenceKeeper.Argument, var run, var subnet, var image])
{
    return await FenceKeeper.RunAsync(new(run, subnet, image));
}

return args is [LinkedToolContainer.Argument, .. var linked] && ToolImage.IsThis
    ? await LinkedProgram.InvokeAsync(() => Guarded.InvokeAsync(new CommandTree(), linked))
    : await Guarded.InvokeAsync(new CommandTree(), args);
