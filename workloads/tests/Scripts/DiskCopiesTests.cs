using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Workloads.Tests.Scripts;

internal sealed class DiskCopiesTests
{
    internal interface IReadableNode : INode, IReadableDisk;

    /// <summary>Otherwise the followers could elect a leader that lacks what the old one has applied.</summary>
    [Test]
    public async Task The_copies_of_three_voters_have_each_committed_entry_on_a_majority([Range(0, 2)] int leader)
    {
        var nodes = Enumerable.Range(0, 3).Select(_ => DispatchProxy.Create<IReadableNode, Voter>()).ToList();
        var voters = nodes.Cast<Voter>().ToList();
        voters.ForEach(voter => voter.Tick = Commit);

        var copies = await DiskCopies.CopyAllAsync(
            nodes, nodes[leader], nodes.Select(_ => new DiskImage("n", "empty", [])), CancellationToken.None);

        var lengths = copies.Select(copy => copy.Files.Single().Length).ToList();
        Assert.That(lengths.Count(length => length == lengths[leader]), Is.GreaterThanOrEqualTo(2));
        Assert.That(lengths.Max(), Is.EqualTo(lengths[leader]));
        Assert.That(voters.Select(voter => voter.IsPaused), Has.All.False);

        void Commit()
        {
            var running = voters.FindAll(voter => !voter.IsPaused);
            if (running.Count >= 2 && running.Contains(voters[leader]))
            {
                var entries = voters[leader].Entries + 1;
                running.ForEach(voter => voter.Entries = entries);
            }
        }
    }

    /// <summary>A node whose log has one byte for each entry. Time passes after each call.</summary>
    [SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it at run time.")]
    internal class Voter : DispatchProxy
    {
        public bool IsPaused { get; private set; }

        public int Entries { get; set; } = 1;

        public Action Tick { get; set; } = () => { };

        protected override object Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            IsPaused = targetMethod!.Name != nameof(INode.ResumeAsync);
            var log = DiskFile.Of("data/log", Encoding.ASCII.GetBytes(new string('e', Entries)));
            Tick();
            return args![0] is Func<DiskImage, DiskImage> read
                ? Task.FromResult(read(new("n", "now", [log])))
                : Task.CompletedTask;
        }
    }
}
