# The reference node alone: its files, the shared libraries that they load, and nothing else. No shell, no package manager, an unprivileged user.
# Context: lib/elastickv-jepsen of the self-contained tree (see harness/packaging/stage).
ARG BASE_IMAGE=elastickv-jepsen/base

FROM ${BASE_IMAGE} AS libraries
LABEL elastickv-jepsen.stage=libraries
RUN [ -e /usr/lib/x86_64-linux-gnu/libssl.so.3 ] || [ -e /usr/lib/aarch64-linux-gnu/libssl.so.3 ] \
 || { apt-get update -qq && apt-get install -y -qq --no-install-recommends libssl3 libstdc++6; }
COPY node /root-of-image/opt/elastickv/
COPY dotnet /root-of-image/opt/dotnet/
# What the node's files are linked with, and what its runtime opens by name: OpenSSL.
RUN set -eu; cd /root-of-image/opt/elastickv; rm -f ./*.pdb ./*.xml; \
    needed=$(for file in elastickv-node ./*.so $(find ../dotnet -name '*.so') $(ls -d /usr/lib/*/libssl.so.3 /usr/lib/*/libcrypto.so.3 /usr/lib/*/libnss_dns.so.2 /usr/lib/*/libresolv.so.2 2>/dev/null); do \
        echo "$file"; ldd "$file" 2>/dev/null | grep -o '/[^ ]*' || true; done | grep '^/' | sort -u); \
    for file in $needed; do case $file in /root-of-image/*) ;; *) mkdir -p "/root-of-image$(dirname "$file")"; cp -L "$file" "/root-of-image$file" ;; esac; done; \
    mkdir -p /root-of-image/etc /root-of-image/tmp /root-of-image/var/lib/elastickv/data /root-of-image/var/lib/elastickv/encryption; \
    echo 'elastickv:x:65532:65532::/:/none' >/root-of-image/etc/passwd; \
    echo 'elastickv:x:65532:' >/root-of-image/etc/group; \
    echo 'hosts: files dns' >/root-of-image/etc/nsswitch.conf; \
    chmod 1777 /root-of-image/tmp; \
    chown -R 65532:65532 /root-of-image/var/lib/elastickv

FROM scratch
COPY --from=libraries /root-of-image/ /
# No diagnostics port: the node's file system may be read-only.
ENV DOTNET_EnableDiagnostics=0
USER 65532:65532
EXPOSE 50051 6379
HEALTHCHECK --interval=5s --timeout=3s --start-period=10s --retries=3 CMD ["/opt/elastickv/elastickv-node", "health"]
ENTRYPOINT ["/opt/elastickv/elastickv-node"]
