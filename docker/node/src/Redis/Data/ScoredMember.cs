namespace Elastickv.Node.Redis.Data;

public readonly record struct ScoredMember(byte[] Member, double Score);
