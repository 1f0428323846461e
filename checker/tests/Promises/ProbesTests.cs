using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

internal sealed class ProbesTests
{
    /// <summary>Timelines store the names, known issues the variants, and project files the reasons.</summary>
    [Test]
    public void Probes_keep_what_released_files_refer_to() => Probes.All.Select(probe => string.Join("; ", new[]
    {
        probe.Variant,
        probe.Name,
        probe.Reason is null ? null : $"refused with /{probe.Reason}/",
        probe.LaterRefusal is null ? null : $"broken by \"{probe.LaterRefusal}\"",
        probe.MayBePreempted ? "may be preempted" : null,
        probe.IsIncidental ? "incidental" : null,
        probe.IsExtra ? "extra" : null,
        probe.IsConcurrent ? "has rivals" : null,
    }.OfType<string>())).Order(StringComparer.Ordinal).AssertSnapshot();

    [Test]
    public void No_guard_takes_an_unrelated_error_for_its_refusal() => Assert.That(
        Probes.All.Where(probe => probe.Reason is not null && probe.Allows("context deadline exceeded")),
        Is.Empty);

    [TestCase("DEK 2 is still in use on n3", ExpectedResult = true)]
    [TestCase("n1 keeps 14 entries above its snapshot", ExpectedResult = true)]
    [TestCase("encryption: not leader", ExpectedResult = false)]
    [TestCase("encryption: n1 cannot be asked", ExpectedResult = false)]
    public bool A_retirement_may_be_refused_in_any_words_about_the_key(string refusal) =>
        Probes.RaftKeyInUse.Allows(refusal) && Probes.ActiveRaftKey.Allows(refusal);
}
