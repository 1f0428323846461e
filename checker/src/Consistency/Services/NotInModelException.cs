namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request has a parameter or value that the model does not implement.</summary>
/// <param name="what">A description that completes the phrase "(operation) with".</param>
internal sealed class NotInModelException(string what) : NotSupportedException(what);
