namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>What an error says about whether a write has happened. Every error fails a read.</summary>
internal enum ErrorEffect
{
    /// <summary>It says nothing, so the write is indeterminate.</summary>
    Unstated,

    /// <summary>The write may have been proposed, whatever else the error says.</summary>
    Ambiguous,

    /// <summary>The last attempt was refused. A follower that forwards may have made an earlier one.</summary>
    AttemptRefused,

    /// <summary>The request is invalid, so no attempt can have had an effect.</summary>
    Refused,
}
