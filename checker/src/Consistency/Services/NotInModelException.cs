namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request has a parameter or value that the model does not implement.</summary>
/// <param name="what">Its name, to follow "with".</param>
internal sealed class NotInModelException(string what) : NotSupportedException(what);
