using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects;

/// <summary>A named replacement of node components that <c>--defect</c> can select.</summary>
internal abstract class Plantable(string name)
{
    public string Name => name;

    /// <summary>Defects that are part of this one. Each is planted once, however many include it.</summary>
    public virtual IEnumerable<Plantable> Includes => [];

    /// <summary>
    /// The <c>NodeSeams</c> properties that this defect wraps instead of replacing, so other defects may use them too.
    /// Properties that decorate an interface need not be listed.
    /// </summary>
    public virtual IEnumerable<string> Wraps => [];

    public abstract NodeSeams Plant(NodeSeams seams);

    /// <summary>Prepends a write interceptor, only on a node with a single Raft group.</summary>
    protected static NodeSeams InterceptInOneGroup(NodeSeams seams, Func<LocalGroups, WriteInterceptor> create) =>
        Intercept(seams, groups => groups.Shards.Count > 1 ? null : create(groups));

    /// <summary>Prepends a write interceptor, unless <c>create</c> returns null.</summary>
    protected static NodeSeams Intercept(NodeSeams seams, Func<LocalGroups, WriteInterceptor?> create)
    {
        return seams with { Writes = Chain };

        WriteInterceptor? Chain(LocalGroups groups)
        {
            var next = seams.Writes(groups);
            if (create(groups) is not { } own)
                return next;
            return next is null ? own : async (request, stop) => await own(request, stop) ?? await next(request, stop);
        }
    }

    /// <summary>Appends filters to those of the Raft loop.</summary>
    protected static NodeSeams AddFilters(NodeSeams seams, Func<LoopContext, LoopFilters> create) => seams with
    {
        Loop = context =>
        {
            var (first, second) = (seams.Loop(context), create(context));
            return new LoopFilters
            {
                Input = input => first.Input(input) is { } passed ? second.Input(passed) : null,
                Batch = ready => second.Batch(first.Batch(ready)),
            };
        },
    };
}
