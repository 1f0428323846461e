namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>
/// A particular way in which a store departs from a specification. The model knows its exact reply and effect, so it
/// goes on checking after it, and any other wrong reply is a finding of its own.
/// </summary>
/// <param name="Variant">Its name in signatures, which known-issue files depend on.</param>
/// <param name="Summary">What the store does, as a sentence.</param>
/// <param name="Standing">What it means for the verdict.</param>
internal sealed record Deviation(string Variant, string Summary, Standing Standing = Standing.Violation);
