# The stand-in with all known bugs of the real elastickv planted. Context: empty.
ARG STAND_IN_IMAGE=elastickv-jepsen/stand-in
FROM ${STAND_IN_IMAGE}
ENV ELASTICKV_DEFECT=upstream
