namespace Elastickv.Node.Defects.Resources;

internal sealed class TaskLeak() : LeakPerWrite("task-leak")
{
    public override string Summary => "The leader leaves a waiting task behind for every write.";

    protected override object Acquire() => Task.Delay(TimeSpan.FromDays(1));
}
