# What upstream's image looks like from outside: one program and its libraries, no shell, no health check, no prepared folders, and none of the
# reference node's extras (resync-sidecar, health, --defect). CI runs a rollout on it. Context: empty.
ARG NODE_IMAGE=elastickv-jepsen/node
FROM ${NODE_IMAGE} AS node

FROM scratch
COPY --from=node /lib /lib
COPY --from=node /lib64 /lib64
COPY --from=node /usr /usr
COPY --from=node /tmp /tmp
COPY --from=node /opt /opt
ENV DOTNET_EnableDiagnostics=0 ELASTICKV_NODE_EXTRAS=off
USER 65532
ENTRYPOINT ["/opt/elastickv/elastickv-node"]
