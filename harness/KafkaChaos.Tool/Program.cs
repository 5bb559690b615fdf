using KafkaChaos.Tool;

return await Guarded.InvokeAsync(new CommandTree(), args);
