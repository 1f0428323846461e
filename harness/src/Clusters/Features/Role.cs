namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>What a method, field or flag is for. A declaration assigns the build's names to these.</summary>
internal static class Role
{
    /// <summary>Methods. The second reports the progress of a job that the first has started.</summary>
    public const string Call = "call", Status = "status";

    /// <summary>Fields of a request. <see cref="Send"/> gives one more a constant value.</summary>
    public const string Key = "key", Purpose = "purpose", Rate = "rate", Proposer = "proposer", Epoch = "epoch";
    public const string Send = "send";

    /// <summary>Fields of a reply.</summary>
    public const string Finished = "finished", Rewritten = "rewritten", Error = "error";

    /// <summary>Flags. With a previous KEK, <c>--kekFile</c> names the new one.</summary>
    public const string Flag = "flag", NextKek = "next-kek", PreviousKek = "previous-kek";
}
