//! Keeps the privileges on SQL views. Each version has views of its own, and `PostgreSQL` gives nobody a new one.

use crate::dialect::{Dialect, dollar_quoted, text};
use crate::views::ViewSchema;

/// The statements that let the readers of each old view read its successor. The first run while the old views exist, and
/// the second when the new ones do.
pub(super) fn keep(old: &ViewSchema, new: &ViewSchema, dialect: Dialect) -> [String; 2] {
    let pairs: Vec<_> = new.successors(old).map(|(old, new)| format!("({}, {})", text(old), text(new))).collect();
    if dialect == Dialect::Sqlite || pairs.is_empty() {
        return Default::default();
    }

    // Without a list of privileges the owner has all, and another role may run the step.
    let remember = format!(
        "CREATE TEMPORARY TABLE selvedge_readers AS SELECT successor, grantee, is_grantable FROM (VALUES
    {}
) AS views (old, successor) JOIN pg_class ON pg_class.oid = to_regclass(old),
    aclexplode(coalesce(relacl, acldefault('r', relowner))) WHERE privilege_type = 'SELECT';\n",
        pairs.join(",\n    ")
    );
    let grant = " DECLARE reader record; BEGIN FOR reader IN SELECT * FROM selvedge_readers LOOP
    EXECUTE 'GRANT SELECT ON ' || reader.successor || ' TO '
        || CASE WHEN reader.grantee = 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(reader.grantee)) END
        || CASE WHEN reader.is_grantable AND reader.grantee != 0 THEN ' WITH GRANT OPTION' ELSE '' END;
END LOOP; END ";
    [remember, format!("DO {};\nDROP TABLE selvedge_readers;\n", dollar_quoted(grant))]
}
