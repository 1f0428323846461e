namespace Elastickv.Jepsen.Harness.Runs;

public enum RunStage
{
    Starting,
    Running,
    Healing,
    Probing,
    FinalReads,
    Stopping,
    Done,
}
