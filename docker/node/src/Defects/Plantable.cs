using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects;

/// <summary>What <c>--defect</c> can plant: a named change of parts at the node's seams.</summary>
/// <param name="name">As the command line spells it.</param>
internal abstract class Plantable(string name)
{
    public string Name => name;

    /// <summary>Defects that are part of this one. Each is planted once, however many include it.</summary>
    public virtual IEnumerable<Plantable> Includes => [];

    /// <summary>
    /// Properties of the seams whose earlier part this defect keeps working, so that it can share them with another
    /// defect. Decorators of an interface are stacked without being named here.
    /// </summary>
    public virtual IEnumerable<string> Wraps => [];

    /// <summary>A node that was correct at these seams, with the bug in it.</summary>
    public abstract NodeSeams Plant(NodeSeams seams);

    /// <summary>On a node with one Raft group, adds an interceptor of writes before those that are there.</summary>
    protected static NodeSeams InterceptInOneGroup(NodeSeams seams, Func<LocalGroups, WriteInterceptor> create) =>
        Intercept(seams, groups => groups.Shards.Count > 1 ? null : create(groups));

    /// <summary>Adds an interceptor of writes, if there is one for these groups, before those that are there.</summary>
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

    /// <summary>Adds filters to the loop, after those that are there.</summary>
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
