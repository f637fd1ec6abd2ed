"""The lockers of lockers.life. The first argument plants a fault."""

import json
import sys
from datetime import datetime, timedelta

FAULT = sys.argv[1] if len(sys.argv) > 1 else None


def instant(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


def is_before(now, limit, fault):
    return now <= limit if FAULT == fault else now < limit


def rent(rows, key, now):
    if key in rows:
        return {"outcome": "known"}
    if any(is_before(now, instant(row["until"]), "full-at-the-end") for row in rows.values()):
        return {"outcome": "full", "error": {"Full": {}}}
    hours = 3 if FAULT == "rents-longer" else 2
    rows[key] = {"id": key, "until": (now + timedelta(hours=hours)).isoformat(), "state": "Unpaid"}
    return {"outcome": "rented", "event": {"Billed": {"id": key}}}


def settle(rows, key, now):
    row = rows.get(key)
    if row and row["state"] == "Unpaid" and is_before(now, instant(row["until"]), "paid-at-the-end"):
        row["state"] = "Paid"
        return {"outcome": "paid"}
    return {"outcome": "ignored"}


def clear(rows, key, now):
    row = rows.get(key)
    grace = timedelta(minutes=10, milliseconds=-1 if FAULT == "clears-early" else 0)
    if not row or row["state"] != "Unpaid" or is_before(now, instant(row["until"]) + grace, "clears-late"):
        return {"outcome": "not_due"}
    del rows[key]
    return {"outcome": "cleared"}


def answer(request):
    if "protocol" in request:
        return {"protocol": 1}
    rows = {entry["row"]["id"]: entry["row"] for entry in request["rows"]}
    [(name, inputs)] = request["command"].items()
    reply = {"Rent": rent, "Settle": settle, "Clear": clear}[name](rows, inputs["id"], instant(request["now"]))
    after = [{"entity": "Rental", "row": row} for row in rows.values()]
    return {"id": request["id"], "reply": {"command": name, **reply}, "rows": after}


for line in sys.stdin:
    print(json.dumps(answer(json.loads(line))), flush=True)
