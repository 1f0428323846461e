using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.S3;

/// <summary>Executes an S3 operation at the leader, with query-string-encoded parameters.</summary>
internal delegate Task<InnerAnswer> S3Call(string operation, byte[] parameters, byte[] body);
