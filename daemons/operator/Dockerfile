# docker build --file daemons/operator/Dockerfile --tag IMAGE .
FROM rust:1.100-bookworm AS build
COPY . /source
RUN cargo install --locked --path /source/daemons/operator --root /usr/local

FROM debian:bookworm-slim
COPY --from=build /usr/local/bin/selvedge-operator /usr/local/bin/
USER 65532
ENTRYPOINT ["selvedge-operator"]
