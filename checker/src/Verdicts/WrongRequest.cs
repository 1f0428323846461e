namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The request that a finding is about. One operation may hold a sequence or transaction of many.</summary>
/// <param name="Operation">The history index of the operation.</param>
/// <param name="Position">The request's index in the operation's value, from 0.</param>
/// <param name="Expected">The correct reply, if the finding's message has only a part of it.</param>
internal sealed record WrongRequest(long Operation, int Position, string? Expected = null);
