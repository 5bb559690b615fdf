using NUnit.Framework;

// Classes run at the same time, and the tests of one class follow each other.
[assembly: Parallelizable(ParallelScope.Fixtures)]

// Many tests wait for a socket or a timeout, so two workers would leave two cores partly idle.
[assembly: LevelOfParallelism(4)]
