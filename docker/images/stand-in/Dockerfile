# The node in its upstream profile, in an image shaped like the real elastickv's: a default command, no entry point,
# no user, no shell and no health check. Context: empty.
ARG BASE_IMAGE=elastickv-jepsen/base
ARG NODE_IMAGE=elastickv-jepsen/node
FROM ${NODE_IMAGE} AS node

# The executable finds its libraries beside the target of the link.
FROM ${BASE_IMAGE} AS link
LABEL elastickv-jepsen.stage=link
RUN mkdir /root-of-image && ln -s /opt/elastickv/elastickv-node /root-of-image/app

FROM scratch
COPY --from=node /lib /lib
COPY --from=node /lib64 /lib64
COPY --from=node /usr /usr
COPY --from=node /tmp /tmp
COPY --from=node /opt /opt
COPY --from=link /root-of-image/ /
ENV DOTNET_EnableDiagnostics=0 ELASTICKV_PROFILE=upstream
CMD ["/app"]
