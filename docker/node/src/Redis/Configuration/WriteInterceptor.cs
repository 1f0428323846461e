namespace Elastickv.Node.Redis.Configuration;

/// <summary>Intercepts a client's write at the leader. Returns a RESP2 reply, or null to execute it normally.</summary>
internal delegate Task<byte[]?> WriteInterceptor(Replicated.Request request, CancellationToken cancellationToken);
