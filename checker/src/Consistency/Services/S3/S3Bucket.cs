using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.S3;

/// <summary>
/// Models the creation and deletion of an explicitly named bucket. Unlike the default bucket, it does not exist
/// initially.
/// </summary>
internal static class S3Bucket
{
    public const string Member = "Bucket";

    /// <summary>
    /// The name of the row that marks the bucket as existing. It cannot collide with object rows, which end in NUL.
    /// </summary>
    private const string Row = "\0exists";

    public static ServiceStep Create(JsonObject? reply) => new([""], (rows, context) => Transition.Of(
        context.Seen(reply),
        rows[Row].IsNil
            ? (rows.With(Row, 1), new JsonObject())
            : (rows, ServiceHistory.Error("BucketAlreadyOwnedByYou"))));

    public static ServiceStep Delete(JsonObject? reply) => new([""], (rows, context) => Transition.Of(
        context.Seen(reply),
        rows.Under("").Any() ? (rows, ServiceHistory.Error("BucketNotEmpty")) : (rows, new JsonObject())));

    /// <summary>
    /// Wraps a step so that it expects NoSuchBucket if the bucket is missing, and otherwise sees only the object rows.
    /// </summary>
    /// <param name="deletes">Whether the step deletes the bucket if it is empty.</param>
    public static ServiceStep Require(ServiceStep step, JsonObject? reply, bool deletes) => step with
    {
        IsOverwrite = false,
        Run = (rows, context) =>
        {
            if (rows[Row].IsNil)
                return Transition.Of(context.Seen(reply), (rows, ServiceHistory.Error("NoSuchBucket")));
            var done = step.Run(rows.With(Row, default), context);
            return done with
            {
                Next = [.. done.Next.Select(next => deletes && !next.Under("").Any() ? next : next.With(Row, 1))],
            };
        },
    };
}
