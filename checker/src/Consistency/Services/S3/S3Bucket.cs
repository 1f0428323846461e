using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services.S3;

/// <summary>The bucket of a group whose requests name one. Unlike the usual bucket, it does not exist at first.</summary>
internal static class S3Bucket
{
    public const string Member = "Bucket";

    /// <summary>The row of an object ends with NUL, so this is none.</summary>
    private const string Row = "\0exists";

    public static ServiceStep Create(JsonObject? reply) => new([""], (rows, context) => Transition.Of(
        context.Seen(reply),
        rows[Row].IsNil
            ? (rows.With(Row, 1), new JsonObject())
            : (rows, ServiceHistory.Error("BucketAlreadyOwnedByYou"))));

    public static ServiceStep Delete(JsonObject? reply) => new([""], (rows, context) => Transition.Of(
        context.Seen(reply),
        rows.Under("").Any() ? (rows, ServiceHistory.Error("BucketNotEmpty")) : (rows, new JsonObject())));

    /// <summary>Makes a step fail where the bucket does not exist, and shows it nothing but the objects.</summary>
    /// <param name="deletes">Whether the bucket is gone if no object is left.</param>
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
