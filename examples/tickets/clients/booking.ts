// Takes a booking through its life, with the types that `openapi-typescript` has generated for each actor.
import createClient from "openapi-fetch";
import type { components, paths as CustomerPaths } from "./customer.js";
import type { paths as StaffPaths } from "./staff.js";

declare const process: { argv: string[] };
const baseUrl = process.argv[2] ?? "";
const tenant = "typescript";
const customer = createClient<CustomerPaths>({ baseUrl, headers: { "x-tenant": tenant, "x-user": "ann", "x-role": "customer" } });
const staff = createClient<StaffPaths>({ baseUrl, headers: { "x-tenant": tenant, "x-user": "boss", "x-role": "staff" } });

function check(condition: boolean, found: unknown): asserts condition {
  if (!condition) throw new Error(`unexpected: ${JSON.stringify(found)}`);
}

/** Stands for the provider, whose route is not part of the description. */
async function webhook(command: object): Promise<void> {
  const response = await fetch(`${baseUrl}/provider`, { method: "POST", headers: { "x-role": "provider" }, body: JSON.stringify(command) });
  check(response.ok, await response.text());
}

const show = { name: "gala" };
const id = { name: "a/b & c" };
const opened = await staff.POST("/commands/OpenShow", { body: { id: show, capacity: 2, price: 500 } });
check(opened.data?.outcome === "opened", opened);

for (let attempt = 0; attempt < 2; attempt++) {
  const held = await customer.POST("/commands/Book", { body: { id, show, seats: 2 }, params: { header: { "Idempotency-Key": "first" } } });
  check(held.data?.outcome === "held" && held.data.event.SeatsHeld.id.tenant === tenant, held);
}
const { error } = await customer.POST("/commands/Book", { body: { id: { name: "late" }, show, seats: 1 } });
check(error !== undefined && "outcome" in error && error.outcome === "sold_out", error);
// @ts-expect-error The server supplies the tenant.
const foreign: components["schemas"]["request.BookingId"] = { name: id.name, tenant: "other" };
const forged = await customer.POST("/commands/Pay", { body: { id: foreign } });
check(forged.error !== undefined && "status" in forged.error && forged.error.status === 422, forged);
// @ts-expect-error The description for customers lacks the commands of the staff.
const forbidden = await customer.POST("/commands/CloseShow", { body: { id: show } });
check(forbidden.response.status === 403, forbidden);

const started = await customer.POST("/commands/Pay", { body: { id } });
check(started.data?.outcome === "started", started);
await webhook({ ChargeSucceeded: { charge: { tenant, name: "c" }, booking: { tenant, ...id } } });
const paid = await customer.GET("/rows/MyBookings", { params: { query: { "key.name": id.name } } });
// A paid booking has a charge, so this needs no `?`.
check(paid.data?.state === "Paid" && paid.data.charge.name === "c", paid);

const refund = await staff.POST("/commands/RequestRefund", { body: { id: { name: "r" }, booking: id, amount: paid.data.amount } });
check(refund.data?.outcome === "requested", refund);
await webhook({ RefundAnswered: { id: { tenant, name: "r" }, ok: true } });
const again = await customer.POST("/commands/Book", { body: { id: { name: "late" }, show, seats: 1 } });
check(again.data?.outcome === "held", again);

const first = await staff.GET("/views/Bookings", { params: { query: { "show.name": show.name, limit: 1 } } });
check(first.data?.rows[0]?.state === "Refunded" && first.data.next !== undefined, first);
const second = await staff.GET("/views/Bookings", { params: { query: { "show.name": show.name, cursor: first.data.next } } });
check(second.data?.rows[0]?.state === "Held" && second.data.next === undefined, second);
console.log("TypeScript: a booking was held, paid and refunded");
