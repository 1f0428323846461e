using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>Adds up how far the parts of some work have got. Any thread may measure it.</summary>
internal sealed class WorkProgress
{
    private ImmutableArray<Part> _parts = [];

    /// <summary>Adds a part that has not begun.</summary>
    /// <param name="cost">Its usual time, which is its weight in the sum.</param>
    public Part Add(TimeSpan cost)
    {
        var part = new Part(cost);
        ImmutableInterlocked.Update(ref _parts, parts => parts.Add(part));
        return part;
    }

    /// <summary>Returns the share of the work that is done, and where the parts stand that are under way.</summary>
    public WorkShare Measure()
    {
        var parts = _parts.Select(part => (part.Cost.TotalSeconds, Share: part.Measure())).ToList();
        var done = parts.Sum(one => one.TotalSeconds * Math.Clamp(one.Share.Done, 0, 1));
        return new(
            done == 0 ? 0 : done / parts.Sum(one => one.TotalSeconds),
            string.Join(", ", parts.Select(one => one.Share.Text).Where(text => text is not "")));
    }

    public sealed class Part(TimeSpan cost)
    {
        public TimeSpan Cost => cost;

        /// <summary>Is called from any thread.</summary>
        public Func<WorkShare> Measure { get; set; } = () => new(0, "");

        public void End() => Measure = () => new(1, "");
    }
}
