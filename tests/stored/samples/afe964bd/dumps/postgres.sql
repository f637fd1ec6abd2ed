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
-- Name: selvedge_booking_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_booking_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of booking keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


--
-- Name: selvedge_charge_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_charge_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of charge keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."charge", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


--
-- Name: selvedge_refund_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_refund_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of refund keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


--
-- Name: selvedge_show_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_show_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of show keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


--
-- Name: selvedge_wait_moves(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.selvedge_wait_moves() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    RAISE 'a row of wait keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: booking; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.booking (
    id jsonb NOT NULL,
    state text NOT NULL,
    show jsonb NOT NULL,
    customer text NOT NULL COLLATE pg_catalog."C",
    seats bigint NOT NULL,
    amount bigint NOT NULL,
    refunded bigint NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    charge jsonb,
    CONSTRAINT "facts_of_Expired" CHECK ((((NOT (state = 'Expired'::text)) OR (charge IS NULL)) IS TRUE)),
    CONSTRAINT "facts_of_Held" CHECK ((((NOT (state = 'Held'::text)) OR (charge IS NULL)) IS TRUE)),
    CONSTRAINT "facts_of_Paying" CHECK ((((NOT (state = 'Paying'::text)) OR (charge IS NULL)) IS TRUE)),
    CONSTRAINT rule_paid_has_charge CHECK ((((NOT (state = 'Paid'::text)) OR (charge IS NOT NULL)) IS TRUE)),
    CONSTRAINT rule_refunded_within_amount CHECK (((refunded <= amount) IS TRUE)),
    CONSTRAINT type_of_amount CHECK ((((amount >= 0) AND (amount <= 10000000)) IS TRUE)),
    CONSTRAINT type_of_charge CHECK ((((charge IS NULL) OR (((charge - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((charge #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((charge #> ARRAY['tenant'::text])) = 'string'::text) AND (length((charge #>> ARRAY['tenant'::text])) >= 1) AND (length((charge #>> ARRAY['tenant'::text])) <= 64) AND ((charge #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((charge #> ARRAY['name'::text])) = 'string'::text) AND (length((charge #>> ARRAY['name'::text])) >= 1) AND (length((charge #>> ARRAY['name'::text])) <= 100))) IS TRUE)),
    CONSTRAINT type_of_customer CHECK ((((length(customer) >= 1) AND (length(customer) <= 254)) IS TRUE)),
    CONSTRAINT type_of_expires_at CHECK ((((expires_at >= '0001-01-01 00:00:00+00'::timestamp with time zone) AND (expires_at <= '9999-12-30 22:00:00.999999+00'::timestamp with time zone)) IS TRUE)),
    CONSTRAINT type_of_id CHECK (((((id - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((id #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['tenant'::text])) = 'string'::text) AND (length((id #>> ARRAY['tenant'::text])) >= 1) AND (length((id #>> ARRAY['tenant'::text])) <= 64) AND ((id #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['name'::text])) = 'string'::text) AND (length((id #>> ARRAY['name'::text])) >= 1) AND (length((id #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_refunded CHECK ((((refunded >= 0) AND (refunded <= 10000000)) IS TRUE)),
    CONSTRAINT type_of_seats CHECK ((((seats >= 1) AND (seats <= 10)) IS TRUE)),
    CONSTRAINT type_of_show CHECK (((((show - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((show #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((show #> ARRAY['tenant'::text])) = 'string'::text) AND (length((show #>> ARRAY['tenant'::text])) >= 1) AND (length((show #>> ARRAY['tenant'::text])) <= 64) AND ((show #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((show #> ARRAY['name'::text])) = 'string'::text) AND (length((show #>> ARRAY['name'::text])) >= 1) AND (length((show #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = ANY (ARRAY['Held'::text, 'Paying'::text, 'Paid'::text, 'Expired'::text, 'Refunded'::text])) IS TRUE))
);


--
-- Name: charge; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.charge (
    charge jsonb NOT NULL,
    state text NOT NULL,
    booking jsonb NOT NULL,
    stray boolean NOT NULL,
    CONSTRAINT type_of_booking CHECK (((((booking - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((booking #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((booking #> ARRAY['tenant'::text])) = 'string'::text) AND (length((booking #>> ARRAY['tenant'::text])) >= 1) AND (length((booking #>> ARRAY['tenant'::text])) <= 64) AND ((booking #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((booking #> ARRAY['name'::text])) = 'string'::text) AND (length((booking #>> ARRAY['name'::text])) >= 1) AND (length((booking #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_charge CHECK (((((charge - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((charge #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((charge #> ARRAY['tenant'::text])) = 'string'::text) AND (length((charge #>> ARRAY['tenant'::text])) >= 1) AND (length((charge #>> ARRAY['tenant'::text])) <= 64) AND ((charge #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((charge #> ARRAY['name'::text])) = 'string'::text) AND (length((charge #>> ARRAY['name'::text])) >= 1) AND (length((charge #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = 'Noted'::text) IS TRUE))
);


--
-- Name: refund; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refund (
    id jsonb NOT NULL,
    state text NOT NULL,
    booking jsonb NOT NULL,
    amount bigint NOT NULL,
    CONSTRAINT type_of_amount CHECK ((((amount >= 0) AND (amount <= 10000000)) IS TRUE)),
    CONSTRAINT type_of_booking CHECK (((((booking - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((booking #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((booking #> ARRAY['tenant'::text])) = 'string'::text) AND (length((booking #>> ARRAY['tenant'::text])) >= 1) AND (length((booking #>> ARRAY['tenant'::text])) <= 64) AND ((booking #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((booking #> ARRAY['name'::text])) = 'string'::text) AND (length((booking #>> ARRAY['name'::text])) >= 1) AND (length((booking #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_id CHECK (((((id - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((id #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['tenant'::text])) = 'string'::text) AND (length((id #>> ARRAY['tenant'::text])) >= 1) AND (length((id #>> ARRAY['tenant'::text])) <= 64) AND ((id #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['name'::text])) = 'string'::text) AND (length((id #>> ARRAY['name'::text])) >= 1) AND (length((id #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = ANY (ARRAY['Requested'::text, 'Done'::text, 'Failed'::text])) IS TRUE))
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
-- Name: selvedge_due_expire_f1023ddd; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.selvedge_due_expire_f1023ddd AS
 SELECT booking.id,
    (LEAST(ceil((EXTRACT(epoch FROM (booking.expires_at AT TIME ZONE 'UTC'::text)) * (1000)::numeric)), ('253402207200999'::bigint)::numeric))::bigint AS selvedge_due
   FROM public.booking
  WHERE (booking.state = ANY (ARRAY['Held'::text, 'Paying'::text]));


--
-- Name: wait; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.wait (
    id jsonb NOT NULL,
    state text NOT NULL,
    show jsonb NOT NULL,
    customer text NOT NULL COLLATE pg_catalog."C",
    seats bigint NOT NULL,
    behind jsonb,
    look_at timestamp with time zone,
    CONSTRAINT "facts_of_Last" CHECK ((((NOT (state = 'Last'::text)) OR (behind IS NULL)) IS TRUE)),
    CONSTRAINT type_of_behind CHECK ((((behind IS NULL) OR (((behind - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((behind #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((behind #> ARRAY['tenant'::text])) = 'string'::text) AND (length((behind #>> ARRAY['tenant'::text])) >= 1) AND (length((behind #>> ARRAY['tenant'::text])) <= 64) AND ((behind #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((behind #> ARRAY['name'::text])) = 'string'::text) AND (length((behind #>> ARRAY['name'::text])) >= 1) AND (length((behind #>> ARRAY['name'::text])) <= 100))) IS TRUE)),
    CONSTRAINT type_of_customer CHECK ((((length(customer) >= 1) AND (length(customer) <= 254)) IS TRUE)),
    CONSTRAINT type_of_id CHECK (((((id - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((id #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['tenant'::text])) = 'string'::text) AND (length((id #>> ARRAY['tenant'::text])) >= 1) AND (length((id #>> ARRAY['tenant'::text])) <= 64) AND ((id #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['name'::text])) = 'string'::text) AND (length((id #>> ARRAY['name'::text])) >= 1) AND (length((id #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_look_at CHECK ((((look_at IS NULL) OR ((look_at >= '0001-01-01 00:00:00+00'::timestamp with time zone) AND (look_at <= '9999-12-30 22:00:00.999999+00'::timestamp with time zone))) IS TRUE)),
    CONSTRAINT type_of_seats CHECK ((((seats >= 1) AND (seats <= 10)) IS TRUE)),
    CONSTRAINT type_of_show CHECK (((((show - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((show #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((show #> ARRAY['tenant'::text])) = 'string'::text) AND (length((show #>> ARRAY['tenant'::text])) >= 1) AND (length((show #>> ARRAY['tenant'::text])) <= 64) AND ((show #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((show #> ARRAY['name'::text])) = 'string'::text) AND (length((show #>> ARRAY['name'::text])) >= 1) AND (length((show #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = ANY (ARRAY['Last'::text, 'Followed'::text])) IS TRUE))
);


--
-- Name: selvedge_due_promote_87fecfc1; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.selvedge_due_promote_87fecfc1 AS
 SELECT wait.id,
    (LEAST(ceil((EXTRACT(epoch FROM (wait.look_at AT TIME ZONE 'UTC'::text)) * (1000)::numeric)), ('253402207200999'::bigint)::numeric))::bigint AS selvedge_due
   FROM public.wait
  WHERE (wait.look_at IS NOT NULL);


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
-- Name: selvedge_view_bookings_0d53ab25; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.selvedge_view_bookings_0d53ab25 WITH (security_invoker='true') AS
 SELECT booking.id,
    booking.state,
    booking.show,
    booking.customer,
    booking.seats,
    booking.amount,
    booking.refunded,
    booking.expires_at,
    booking.charge,
    (((booking.id -> 'tenant'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_0,
    (((booking.show -> 'tenant'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_1,
    (((booking.show -> 'name'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_2,
    booking.expires_at AS selvedge_3,
    (((booking.id -> 'name'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_4
   FROM public.booking;


--
-- Name: selvedge_view_my_bookings_3004831c; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.selvedge_view_my_bookings_3004831c WITH (security_invoker='true') AS
 SELECT booking.id,
    booking.state,
    booking.show,
    booking.customer,
    booking.seats,
    booking.amount,
    booking.refunded,
    booking.expires_at,
    booking.charge,
    (((booking.id -> 'tenant'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_0,
    (booking.customer COLLATE "C") AS selvedge_1,
    booking.expires_at AS selvedge_2,
    (((booking.id -> 'name'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_3
   FROM public.booking;


--
-- Name: show; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.show (
    id jsonb NOT NULL,
    state text NOT NULL,
    capacity bigint NOT NULL,
    price bigint NOT NULL,
    sold bigint NOT NULL,
    CONSTRAINT type_of_capacity CHECK ((((capacity >= 1) AND (capacity <= 100000)) IS TRUE)),
    CONSTRAINT type_of_id CHECK (((((id - ARRAY['tenant'::text, 'name'::text]) = '{}'::jsonb) AND ((id #> ARRAY['tenant'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['tenant'::text])) = 'string'::text) AND (length((id #>> ARRAY['tenant'::text])) >= 1) AND (length((id #>> ARRAY['tenant'::text])) <= 64) AND ((id #> ARRAY['name'::text]) IS NOT NULL) AND (jsonb_typeof((id #> ARRAY['name'::text])) = 'string'::text) AND (length((id #>> ARRAY['name'::text])) >= 1) AND (length((id #>> ARRAY['name'::text])) <= 100)) IS TRUE)),
    CONSTRAINT type_of_price CHECK ((((price >= 1) AND (price <= 1000000)) IS TRUE)),
    CONSTRAINT type_of_sold CHECK ((((sold >= 0) AND (sold <= 100000)) IS TRUE)),
    CONSTRAINT type_of_state CHECK (((state = ANY (ARRAY['OnSale'::text, 'Closed'::text])) IS TRUE))
);


--
-- Name: selvedge_view_shows_0e35ae6c; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.selvedge_view_shows_0e35ae6c WITH (security_invoker='true') AS
 SELECT show.id,
    show.state,
    show.capacity,
    show.price,
    show.sold,
    (((show.id -> 'tenant'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_0,
    (((show.id -> 'name'::text) #>> '{}'::text[]) COLLATE "C") AS selvedge_1
   FROM public.show
  WHERE (show.state = 'OnSale'::text);


--
-- Data for Name: booking; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.booking (id, state, show, customer, seats, amount, refunded, expires_at, charge) FROM stdin;
{"name": "second", "tenant": "acme"}	Held	{"name": "gala", "tenant": "acme"}	ben	1	500	0	2027-01-06 05:50:00.808+00	\N
{"name": "Zoë's", "tenant": "acme"}	Paid	{"name": "gala", "tenant": "acme"}	ann	2	1000	0	2027-01-06 05:50:00.802+00	{"name": "c", "tenant": "acme"}
\.


--
-- Data for Name: charge; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.charge (charge, state, booking, stray) FROM stdin;
{"name": "c", "tenant": "acme"}	Noted	{"name": "Zoë's", "tenant": "acme"}	f
\.


--
-- Data for Name: refund; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.refund (id, state, booking, amount) FROM stdin;
{"name": "r", "tenant": "acme"}	Requested	{"name": "Zoë's", "tenant": "acme"}	200
\.


--
-- Data for Name: selvedge_backlogs; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_backlogs (id, system, seq, due, attempts, cause) FROM stdin;
3219171027593694104	acme.tickets	1	1799213704074	2	Broken pipe (os error 32)
3219649315151871277	acme.tickets	2	1799213704074	2	Broken pipe (os error 32)
3275899598941697981	acme.tickets	3	1799213704074	2	Broken pipe (os error 32)
3220605890268225622	acme.tickets	4	1799213704074	2	Broken pipe (os error 32)
3893411262049145619	acme.tickets	5	1799213704074	2	Broken pipe (os error 32)
\.


--
-- Data for Name: selvedge_fingerprints; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_fingerprints (system, version, "table", fingerprint) FROM stdin;
acme.tickets	1	show	1-8d68d771d863c287
acme.tickets	1	booking	1-ad925a5c356f17e0
acme.tickets	1	wait	1-dcadb5fd00615953
acme.tickets	1	charge	1-9658610414e918bf
acme.tickets	1	refund	1-9e106eb70585efe9
\.


--
-- Data for Name: selvedge_history; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_history (seq, system, command, reply, created_at) FROM stdin;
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
1	acme.tickets	Booking	{"name":"Zoë's","tenant":"acme"}	{"SeatsHeld":{"id":{"name":"Zoë's","tenant":"acme"}}}	3219171027593694104
2	acme.tickets	Booking	{"name":"second","tenant":"acme"}	{"SeatsHeld":{"id":{"name":"second","tenant":"acme"}}}	3219649315151871277
3	acme.tickets	Booking	{"name":"Zoë's","tenant":"acme"}	{"ChargeRequested":{"amount":1000,"id":{"name":"Zoë's","tenant":"acme"}}}	3275899598941697981
4	acme.tickets	Booking	{"name":"Zoë's","tenant":"acme"}	{"BookingPaid":{"id":{"name":"Zoë's","tenant":"acme"}}}	3220605890268225622
5	acme.tickets	Refund	{"name":"r","tenant":"acme"}	{"RefundRequested":{"amount":200,"id":{"name":"r","tenant":"acme"}}}	3893411262049145619
\.


--
-- Data for Name: selvedge_requests; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_requests (system, key, command, reply, created_at) FROM stdin;
acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]	gala	{"OpenShow":{"capacity":3,"id":{"name":"gala","tenant":"acme"},"price":500}}	{"command":"OpenShow","outcome":"opened"}	2027-01-06 05:35:00.792+00
acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]	opera	{"OpenShow":{"capacity":9,"id":{"name":"opera","tenant":"acme"},"price":900}}	{"command":"OpenShow","outcome":"opened"}	2027-01-06 05:35:00.796+00
acme.tickets ["ann","customer",{"tenant":"acme","user":"ann"}]	book	{"Book":{"id":{"name":"Zoë's","tenant":"acme"},"seats":2,"show":{"name":"gala","tenant":"acme"},"user":"ann"}}	{"command":"Book","event":{"SeatsHeld":{"id":{"name":"Zoë's","tenant":"acme"}}},"outcome":"held"}	2027-01-06 05:35:00.802+00
acme.tickets ["ben","customer",{"tenant":"acme","user":"ben"}]	book	{"Book":{"id":{"name":"second","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"ben"}}	{"command":"Book","event":{"SeatsHeld":{"id":{"name":"second","tenant":"acme"}}},"outcome":"held"}	2027-01-06 05:35:00.808+00
acme.tickets ["cem","customer",{"tenant":"acme","user":"cem"}]	late	{"Book":{"id":{"name":"late","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"cem"}}	{"command":"Book","error":{"SoldOut":{}},"outcome":"sold_out"}	2027-01-06 05:35:00.813+00
acme.tickets ["cem","customer",{"tenant":"acme","user":"cem"}]	wait	{"JoinWaitingList":{"id":{"name":"third","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"cem"}}	{"command":"JoinWaitingList","outcome":"first"}	2027-01-06 05:35:00.817+00
acme.tickets ["dan","customer",{"tenant":"acme","user":"dan"}]	wait	{"JoinWaitingList":{"id":{"name":"fourth","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"dan"}}	{"command":"JoinWaitingList","outcome":"joined"}	2027-01-06 05:35:00.823+00
acme.tickets ["ann","customer",{"tenant":"acme","user":"ann"}]	"pay"	{"Pay":{"id":{"name":"Zoë's","tenant":"acme"},"user":"ann"}}	{"command":"Pay","event":{"ChargeRequested":{"amount":1000,"id":{"name":"Zoë's","tenant":"acme"}}},"outcome":"started"}	2027-01-06 05:35:00.827+00
acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]	refund	{"RequestRefund":{"amount":200,"booking":{"name":"Zoë's","tenant":"acme"},"id":{"name":"r","tenant":"acme"}}}	{"command":"RequestRefund","event":{"RefundRequested":{"amount":200,"id":{"name":"r","tenant":"acme"}}},"outcome":"requested"}	2027-01-06 05:35:00.834+00
\.


--
-- Data for Name: selvedge_schema; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.selvedge_schema (system, version) FROM stdin;
acme.tickets	1
\.


--
-- Data for Name: show; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.show (id, state, capacity, price, sold) FROM stdin;
{"name": "opera", "tenant": "acme"}	OnSale	9	900	0
{"name": "gala", "tenant": "acme"}	OnSale	3	500	3
\.


--
-- Data for Name: wait; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.wait (id, state, show, customer, seats, behind, look_at) FROM stdin;
{"name": "fourth", "tenant": "acme"}	Last	{"name": "gala", "tenant": "acme"}	dan	1	\N	\N
{"name": "third", "tenant": "acme"}	Followed	{"name": "gala", "tenant": "acme"}	cem	1	{"name": "fourth", "tenant": "acme"}	2027-01-06 05:35:11.049+00
\.


--
-- Name: selvedge_history_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.selvedge_history_seq_seq', 1, false);


--
-- Name: selvedge_outbox_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.selvedge_outbox_seq_seq', 5, true);


--
-- Name: booking booking_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.booking
    ADD CONSTRAINT booking_pkey PRIMARY KEY (id);


--
-- Name: charge charge_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.charge
    ADD CONSTRAINT charge_pkey PRIMARY KEY (charge);


--
-- Name: refund refund_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refund
    ADD CONSTRAINT refund_pkey PRIMARY KEY (id);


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
-- Name: show show_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.show
    ADD CONSTRAINT show_pkey PRIMARY KEY (id);


--
-- Name: wait wait_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.wait
    ADD CONSTRAINT wait_pkey PRIMARY KEY (id);


--
-- Name: selvedge_pages_13d45a2bbf666f34; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_pages_13d45a2bbf666f34 ON public.booking USING btree ((((id -> 'tenant'::text) #>> '{}'::text[])) COLLATE "C", (((show -> 'tenant'::text) #>> '{}'::text[])) COLLATE "C", (((show -> 'name'::text) #>> '{}'::text[])) COLLATE "C", expires_at, (((id -> 'name'::text) #>> '{}'::text[])) COLLATE "C");


--
-- Name: selvedge_pages_1ba3739a9e54cb78; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_pages_1ba3739a9e54cb78 ON public.show USING btree ((((id -> 'tenant'::text) #>> '{}'::text[])) COLLATE "C", (((id -> 'name'::text) #>> '{}'::text[])) COLLATE "C") WHERE (state = 'OnSale'::text);


--
-- Name: selvedge_pages_bf850fb966324da0; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_pages_bf850fb966324da0 ON public.booking USING btree ((((id -> 'tenant'::text) #>> '{}'::text[])) COLLATE "C", customer, expires_at DESC, (((id -> 'name'::text) #>> '{}'::text[])) COLLATE "C" DESC);


--
-- Name: selvedge_pages_e31a26388592ea79; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_pages_e31a26388592ea79 ON public.booking USING btree ((((id -> 'tenant'::text) #>> '{}'::text[])) COLLATE "C", expires_at, (((id -> 'name'::text) #>> '{}'::text[])) COLLATE "C");


--
-- Name: selvedge_refund_by_booking; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_refund_by_booking ON public.refund USING btree (booking, state);


--
-- Name: selvedge_timers_0f7ad5fe5cd04d9d; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_timers_0f7ad5fe5cd04d9d ON public.booking USING btree (((LEAST(ceil((EXTRACT(epoch FROM (expires_at AT TIME ZONE 'UTC'::text)) * (1000)::numeric)), ('253402207200999'::bigint)::numeric))::bigint), id) WHERE (state = ANY (ARRAY['Held'::text, 'Paying'::text]));


--
-- Name: selvedge_timers_233e207d174cdeab; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_timers_233e207d174cdeab ON public.wait USING btree (((LEAST(ceil((EXTRACT(epoch FROM (look_at AT TIME ZONE 'UTC'::text)) * (1000)::numeric)), ('253402207200999'::bigint)::numeric))::bigint), id) WHERE (look_at IS NOT NULL);


--
-- Name: selvedge_wait_by_show; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX selvedge_wait_by_show ON public.wait USING btree (show, state);


--
-- Name: booking selvedge_booking_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_booking_moves AFTER UPDATE OF id, state ON public.booking FOR EACH ROW WHEN (((old.id <> new.id) OR (NOT ((old.state = new.state) OR ((old.state = 'Held'::text) AND (new.state = 'Expired'::text)) OR ((old.state = 'Held'::text) AND (new.state = 'Paying'::text)) OR ((old.state = 'Paid'::text) AND (new.state = 'Refunded'::text)) OR ((old.state = 'Paying'::text) AND (new.state = 'Expired'::text)) OR ((old.state = 'Paying'::text) AND (new.state = 'Held'::text)) OR ((old.state = 'Paying'::text) AND (new.state = 'Paid'::text)))))) EXECUTE FUNCTION public.selvedge_booking_moves();


--
-- Name: charge selvedge_charge_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_charge_moves AFTER UPDATE OF charge, state ON public.charge FOR EACH ROW WHEN (((old.charge <> new.charge) OR (NOT (old.state = new.state)))) EXECUTE FUNCTION public.selvedge_charge_moves();


--
-- Name: refund selvedge_refund_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_refund_moves AFTER UPDATE OF id, state ON public.refund FOR EACH ROW WHEN (((old.id <> new.id) OR (NOT ((old.state = new.state) OR ((old.state = 'Requested'::text) AND (new.state = 'Done'::text)) OR ((old.state = 'Requested'::text) AND (new.state = 'Failed'::text)))))) EXECUTE FUNCTION public.selvedge_refund_moves();


--
-- Name: show selvedge_show_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_show_moves AFTER UPDATE OF id, state ON public.show FOR EACH ROW WHEN (((old.id <> new.id) OR (NOT ((old.state = new.state) OR ((old.state = 'OnSale'::text) AND (new.state = 'Closed'::text)))))) EXECUTE FUNCTION public.selvedge_show_moves();


--
-- Name: wait selvedge_wait_moves; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER selvedge_wait_moves AFTER UPDATE OF id, state ON public.wait FOR EACH ROW WHEN (((old.id <> new.id) OR (NOT ((old.state = new.state) OR ((old.state = 'Last'::text) AND (new.state = 'Followed'::text)))))) EXECUTE FUNCTION public.selvedge_wait_moves();


--
-- PostgreSQL database dump complete
--


