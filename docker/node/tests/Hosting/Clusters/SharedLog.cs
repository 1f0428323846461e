namespace Elastickv.Node.Tests.Hosting.Clusters;

/// <summary>Collects the log lines of several nodes, and can be read while they write.</summary>
internal sealed class SharedLog : StringWriter
{
    private readonly Lock _lock = new();

    public override void WriteLine(string? value)
    {
        lock (_lock)
            base.WriteLine(value);
    }

    public override string ToString()
    {
        lock (_lock)
            return base.ToString();
    }
}
