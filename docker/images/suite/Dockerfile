# The suite and the reference node, for machines that cannot run them directly. Context: artifacts/stage/RUNTIME.
ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
RUN { ls /usr/lib/*/libssl.so.3 /etc/ssl/certs/ca-certificates.crt && command -v mkfs.ext4; } >/dev/null 2>&1 \
 || { apt-get update -qq && apt-get install -y -qq --no-install-recommends libssl3 ca-certificates e2fsprogs && rm -rf /var/lib/apt/lists/*; }
RUN mkdir -m 1777 /work
COPY . /usr/local/
WORKDIR /work
ENTRYPOINT ["elastickv-jepsen"]
CMD ["--help"]
