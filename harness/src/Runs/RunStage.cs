namespace Elastickv.Jepsen.Harness.Runs;

internal enum RunStage
{
    Starting,
    Running,
    Healing,
    Probing,
    FinalReads,
    Stopping,
    Done,
}
