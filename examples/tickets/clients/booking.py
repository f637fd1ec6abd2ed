"""Takes a booking through its life, with the client that `openapi-python-client` has generated."""

import sys

from tickets import Client, models
from tickets.api.default import book, bookings, my_bookings_row, open_show, pay, request_refund

TENANT = "python"


def client(user: str, role: str) -> Client:
    headers = {"x-tenant": TENANT, "x-user": user, "x-role": role}
    return Client(sys.argv[1], headers=headers, raise_on_unexpected_status=True, httpx_args={"trust_env": False})


def webhook(command: dict[str, object]) -> None:
    """Stands for the provider, whose route is not part of the description."""
    client("bank", "provider").get_httpx_client().post("/provider", json=command).raise_for_status()


def main() -> None:
    ann, staff = client("ann", "customer"), client("boss", "staff")
    show, key = models.RequestShowId("gala"), models.RequestBookingId("a/b & c")
    opened = open_show.sync(client=staff, body=models.InputsOpenShow(id=show, capacity=2, price=500))
    assert isinstance(opened, models.OutcomeOpenShowOpened), opened

    for _ in range(2):
        held = book.sync(client=ann, body=models.InputsBook(id=key, show=show, seats=2), idempotency_key="first")
        assert isinstance(held, models.OutcomeBookHeld), held
    late = models.InputsBook(id=models.RequestBookingId("late"), show=show, seats=1)
    assert isinstance(book.sync(client=ann, body=late), models.OutcomeBookSoldOut)
    forbidden = book.sync(client=staff, body=late)
    assert isinstance(forbidden, models.Problem) and forbidden.status == 403, forbidden

    started = pay.sync(client=ann, body=models.InputsPay(id=key))
    assert isinstance(started, models.OutcomePayStarted), started
    booking = {"tenant": TENANT, "name": key.name}
    webhook({"ChargeSucceeded": {"charge": {"tenant": TENANT, "name": "c"}, "booking": booking}})
    paid = my_bookings_row.sync(client=ann, key_name=key.name)
    assert isinstance(paid, models.ViewMyBookingsPaid) and paid.charge.name == "c", paid

    inputs = models.InputsRequestRefund(id=models.RequestRefundId("r"), booking=key, amount=paid.amount)
    refund = request_refund.sync(client=staff, body=inputs)
    assert isinstance(refund, models.OutcomeRequestRefundRequested), refund
    webhook({"RefundAnswered": {"id": {"tenant": TENANT, "name": "r"}, "ok": True}})
    assert isinstance(book.sync(client=ann, body=late), models.OutcomeBookHeld)

    first = bookings.sync(client=staff, show_name=show.name, limit=1)
    assert isinstance(first, models.PageBookings) and isinstance(first.rows[0], models.ViewBookingsRefunded), first
    second = bookings.sync(client=staff, show_name=show.name, cursor=first.next_)
    assert isinstance(second, models.PageBookings) and isinstance(second.rows[0], models.ViewBookingsHeld), second
    print("Python: a booking was held, paid and refunded")


main()
