using KafkaChaos.Mutation;

if (args is [TestHost.Argument, var pipeName])
{
    TestHost.Serve(pipeName);

    // Threads that a test left behind must not keep the process.
    Environment.Exit(0);
}

return await new MutationCommand().Parse(args).InvokeAsync();
