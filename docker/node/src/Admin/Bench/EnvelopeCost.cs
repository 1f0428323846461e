namespace Elastickv.Node.Admin.Bench;

/// <summary>Throughput measured by <see cref="EnvelopeBench"/>.</summary>
/// <param name="PerSecond">Values sealed and opened in a second.</param>
/// <param name="RawPerSecond">Values encrypted and decrypted in a second by a bare cipher, with the same associated data.</param>
/// <param name="UnboundPerSecond">The bare cipher's throughput without associated data.</param>
public readonly record struct EnvelopeCost(double PerSecond, double RawPerSecond, double UnboundPerSecond)
{
    /// <summary>Envelope throughput relative to the bare cipher; 1 means no overhead.</summary>
    public double Ratio => PerSecond / RawPerSecond;

    /// <summary>Envelope throughput relative to a cipher without associated data, which the format forbids.</summary>
    public double UnboundRatio => PerSecond / UnboundPerSecond;
}
