namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Something that a plan leaves out because of a known issue; see <see cref="PlanBegan"/>.</summary>
/// <param name="Reason">When and for which issue, for a person.</param>
internal sealed record AvoidedSubject(string Name, string Reason);
