using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

/// <summary>The ways in which elastickv is known to depart from DynamoDB, and what DynamoDB leaves open.</summary>
internal static class DynamoDeviations
{
    public static readonly Deviation MissingEqualsAll =
        new("a comparison with a missing attribute", "A missing attribute compares as equal to every value.");

    public static readonly Deviation TokenIgnored =
        new("a repeated ClientRequestToken", "A transaction is executed again despite its token.");

    public static readonly Deviation DifferenceReturned = new(
        "UPDATED_NEW and UPDATED_OLD return what differs",
        "An update returns the attributes that differ, such as the key of a new item, and not those that it names.");

    public static readonly Deviation NegativeNotSubtracted =
        new("subtracting a negative number is rejected", "An update cannot subtract a negative number.");

    public static readonly Deviation SegmentIgnored =
        new("Scan ignores its Segment", "Every segment of a Scan returns the whole table.");

    public static readonly Deviation IndexKeyUnchecked = new(
        "an empty or mistyped index key is accepted", "An item is stored although its index key is empty or mistyped.");

    public static readonly Deviation OtherOrder = new(
        "a page in another order than that of the keys",
        "DynamoDB promises no order here, and the model can check pages only in the order of the keys.",
        Standing.Inconclusive);

    public static readonly Deviation ReservedWord = new(
        "a name that may be a reserved word",
        "The model does not know the words that DynamoDB refuses as names in expressions.",
        Standing.Inconclusive);

    public static readonly Deviation NothingCreated =
        new("a removal creates no item", "An update that only removes need not create its item.", Standing.Allowed);
}
