namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>
/// A known difference between a store and its specification. Its exact reply and effect are modelled, so checking
/// continues past it and other wrong replies are reported separately.
/// </summary>
/// <param name="Variant">Its name in signatures, which known-issue files depend on.</param>
/// <param name="Summary">What the store does, as a sentence.</param>
internal sealed record Deviation(string Variant, string Summary, Standing Standing = Standing.Violation);
