# The build must be able to fetch Selvedge, so Cargo.toml cannot name it by a path: see `selvedge init --selvedge URL`.
FROM rust:1-trixie AS build
WORKDIR /source
COPY Cargo.toml Cargo.lock ./
COPY schema schema
COPY src src
RUN cargo build --release --locked

FROM debian:trixie-slim
# For `sslmode=verify-full` and the issuer's keys.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /source/target/release/{package} /usr/local/bin/
USER 65534:65534
# Pass DATABASE_URL, TOKEN_KEYS, TOKEN_ISSUER, TOKEN_AUDIENCE, WEBHOOK_SECRET, PROVIDER_URL and MAIL_URL.
ENV ADDRESS=0.0.0.0:3000
EXPOSE 3000
ENTRYPOINT ["/usr/local/bin/{package}"]
