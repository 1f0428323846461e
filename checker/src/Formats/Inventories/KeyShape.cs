namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>Where a row's key has the client's key, after the prefix.</summary>
internal enum KeyShape
{
    /// <summary>Not stated. It is taken to follow the second bar, with or without a length.</summary>
    Unstated,

    /// <summary>All the rest.</summary>
    Whole,

    /// <summary>BE4 length ‖ key ‖ part.</summary>
    Sized,

    /// <summary>Key ‖ BE8 position.</summary>
    Numbered,

    /// <summary>Table | generation | key ‖ 00.</summary>
    Item,

    /// <summary>Bucket ‖ 00 01 ‖ BE8 generation ‖ key ‖ 00.</summary>
    Object,

    /// <summary>Queue ‖ BE8 generation ‖ id, with both names in base64url.</summary>
    Queued,
}
