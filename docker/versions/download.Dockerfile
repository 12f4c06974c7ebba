# An image that holds only /out, as the script `download` has filled it for one version of a program.
FROM ordeal/base:local AS download
LABEL dev.ordeal.inputs=stage
RUN apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install ca-certificates python3-pip
COPY download authorities.crt /
ARG GOPROXY
ARG GOSUMDB
ARG PIP_INDEX_URL
ARG VERSION
ENV SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt PIP_CERT=/etc/ssl/certs/ca-certificates.crt
RUN cat /authorities.crt >>"$SSL_CERT_FILE" && mkdir /out && bash /download "$VERSION"

FROM scratch
COPY --from=download /out /out
