namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The node's Prometheus metrics that the suite reads.</summary>
internal static class MetricNames
{
    public const string Encryption = "elastickv_encryption_", DecryptFailures = $"{Encryption}decrypt_failures_total";
}
