--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: selvedge_packet_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_packet_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of packet keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: packet; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.packet (
    id bigint NOT NULL,
    state text NOT NULL,
    "check" jsonb NOT NULL,
    header jsonb NOT NULL,
    "offset" bigint NOT NULL,
    CONSTRAINT type_of_header CHECK (((jsonb_typeof(header) = 'array'::text) IS TRUE)),
    CONSTRAINT type_of_offset CHECK ((("offset" >= 0) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = 'Queued'::text) IS TRUE))
);


--
-- Name: selvedge_backlogs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_backlogs (
    id bigint NOT NULL,
    system text NOT NULL,
    seq bigint NOT NULL,
    due bigint,
    attempts bigint DEFAULT 0 NOT NULL,
    cause text
);


--
-- Name: selvedge_fingerprints; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_fingerprints (
    system text NOT NULL,
    version text NOT NULL,
    "table" text NOT NULL,
    fingerprint text NOT NULL
);


--
-- Name: selvedge_history; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_history (
    seq bigint NOT NULL,
    system text NOT NULL,
    command text NOT NULL,
    reply text NOT NULL,
    created_at timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
);


--
-- Name: selvedge_history_seq_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.selvedge_history ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.selvedge_history_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: selvedge_leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_leases (
    system text NOT NULL,
    id bigint NOT NULL,
    until bigint NOT NULL,
    messages text NOT NULL
);


--
-- Name: selvedge_outbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_outbox (
    seq bigint NOT NULL,
    system text NOT NULL,
    entity text NOT NULL,
    key text NOT NULL,
    event text NOT NULL,
    backlog bigint DEFAULT 0 NOT NULL
);


--
-- Name: selvedge_outbox_seq_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.selvedge_outbox ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.selvedge_outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: selvedge_requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_requests (
    system text NOT NULL,
    key text NOT NULL,
    command text NOT NULL,
    reply text NOT NULL,
    created_at timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
);


--
-- Name: selvedge_schema; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.selvedge_schema (
    system text NOT NULL,
    version text NOT NULL
);


--
-- Data for Name: packet; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.packet (id, state, "check", header, "offset") FROM stdin;
1	Queued	{"Range": {"low": 1, "high": 200}}	[0, 1, 254, 255]	9223372036854775807
2	Queued	{"Parity": 7}	[0, 1, 254, 255]	9223372036854775807
3	Queued	"Plain"	[0, 1, 254, 255]	9223372036854775807
\.


--
-- Data for Name: selvedge_backlogs; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_backlogs (id, system, seq, due, attempts, cause) FROM stdin;
\.


--
-- Data for Name: selvedge_fingerprints; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_fingerprints (system, version, "table", fingerprint) FROM stdin;
link.packets	1	packet	1-7f3a15c685a79a8c
\.


--
-- Data for Name: selvedge_history; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_history (seq, system, command, reply, created_at) FROM stdin;
1	link.packets	{"Queue":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1,"offset":9223372036854775807}}	{"command":"Queue","event":{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}},"outcome":"queued"}	2027-01-09 23:58:36.839889+00
2	link.packets	{"Queue":{"check":{"Parity":7},"header":[0,1,254,255],"id":2,"offset":9223372036854775807}}	{"command":"Queue","event":{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}},"outcome":"queued"}	2027-01-09 23:58:36.856845+00
\.


--
-- Data for Name: selvedge_leases; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_leases (system, id, until, messages) FROM stdin;
\.


--
-- Data for Name: selvedge_outbox; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_outbox (seq, system, entity, key, event, backlog) FROM stdin;
1	link.packets	Packet	1	{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}}	0
2	link.packets	Packet	2	{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}}	0
3	link.packets	Packet	3	{"Enqueued":{"check":"Plain","header":[0,1,254,255],"id":3}}	0
\.


--
-- Data for Name: selvedge_requests; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_requests (system, key, command, reply, created_at) FROM stdin;
link.packets	1	{"Queue":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1,"offset":9223372036854775807}}	{"command":"Queue","event":{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}},"outcome":"queued"}	2027-01-09 23:58:36.839889+00
link.packets	2	{"Queue":{"check":{"Parity":7},"header":[0,1,254,255],"id":2,"offset":9223372036854775807}}	{"command":"Queue","event":{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}},"outcome":"queued"}	2027-01-09 23:58:36.856845+00
link.packets erased	8003440650588225124	null	null	2027-01-09 23:58:36.874072+00
\.


--
-- Data for Name: selvedge_schema; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_schema (system, version) FROM stdin;
link.packets	1
\.


--
-- Name: selvedge_history_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.selvedge_history_seq_seq', 3, true);


--
-- Name: selvedge_outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.selvedge_outbox_seq_seq', 3, true);


--
-- Name: packet packet_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.packet
    ADD CONSTRAINT packet_pkey PRIMARY KEY (id);


--
-- Name: selvedge_backlogs selvedge_backlogs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_backlogs
    ADD CONSTRAINT selvedge_backlogs_pkey PRIMARY KEY (id);


--
-- Name: selvedge_backlogs selvedge_backlogs_system_due_seq_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_backlogs
    ADD CONSTRAINT selvedge_backlogs_system_due_seq_key UNIQUE (system, due, seq);


--
-- Name: selvedge_fingerprints selvedge_fingerprints_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_fingerprints
    ADD CONSTRAINT selvedge_fingerprints_pkey PRIMARY KEY (system, version, "table");


--
-- Name: selvedge_history selvedge_history_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_history
    ADD CONSTRAINT selvedge_history_pkey PRIMARY KEY (seq);


--
-- Name: selvedge_leases selvedge_leases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_leases
    ADD CONSTRAINT selvedge_leases_pkey PRIMARY KEY (system, id);


--
-- Name: selvedge_outbox selvedge_outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_outbox
    ADD CONSTRAINT selvedge_outbox_pkey PRIMARY KEY (seq);


--
-- Name: selvedge_outbox selvedge_outbox_system_backlog_seq_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_outbox
    ADD CONSTRAINT selvedge_outbox_system_backlog_seq_key UNIQUE (system, backlog, seq);


--
-- Name: selvedge_outbox selvedge_outbox_system_seq_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_outbox
    ADD CONSTRAINT selvedge_outbox_system_seq_key UNIQUE (system, seq);


--
-- Name: selvedge_requests selvedge_requests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_requests
    ADD CONSTRAINT selvedge_requests_pkey PRIMARY KEY (system, key);


--
-- Name: selvedge_schema selvedge_schema_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.selvedge_schema
    ADD CONSTRAINT selvedge_schema_pkey PRIMARY KEY (system, version);


--
-- Name: packet selvedge_packet_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_packet_moves AFTER UPDATE OF id, state ON public.packet FOR EACH ROW WHEN (((old.id <> new.id) OR (NOT (old.state = new.state)))) EXECUTE FUNCTION public.selvedge_packet_moves();


--
-- PostgreSQL database dump complete
--


