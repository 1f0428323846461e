using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Seams;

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
                Ticks = due => second.Ticks(first.Ticks(due)),
            };
        },
    };
}
